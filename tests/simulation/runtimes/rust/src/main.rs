//! A sound server on Tokio, which names its drafts by rustls's default provider. RuntimesTest describes its protocol.
use std::io::Result;
use tokio::fs::{self, File};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

async fn save(value: &str) -> Result<()> {
    let mut number = [0; 8];
    rustls::crypto::aws_lc_rs::default_provider().secure_random.fill(&mut number).unwrap();
    let name = format!(".{:x}", u64::from_le_bytes(number));
    let mut draft = File::create(&name).await?;
    draft.write_all(format!("{value}\n").as_bytes()).await?;
    draft.flush().await?;
    draft.sync_all().await?; // syncs the value
    fs::rename(name, value).await?;
    File::open(".").await?.sync_all().await
}

async fn load() -> Result<Vec<u8>> {
    let mut text = Vec::new();
    let mut entries = fs::read_dir(".").await?;
    while let Some(entry) = entries.next_entry().await? {
        if entry.file_name().to_string_lossy().starts_with('c') {
            text.extend(fs::read(entry.path()).await?);
        }
    }
    Ok(text)
}

async fn answer(mut client: TcpStream) -> Result<()> {
    let mut head = String::new();
    let mut reader = BufReader::new(&mut client);
    while !head.ends_with("\r\n\r\n") {
        if reader.read_line(&mut head).await? == 0 {
            return Ok(());
        }
    }
    let words: Vec<_> = head.split(' ').collect();
    let body = if words[0] == "GET" { load().await? } else { save(&words[1][1..]).await.map(|_| Vec::new())? };
    let head = format!("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {}\r\n\r\n", body.len());
    client.write_all(&[head.into_bytes(), body].concat()).await
}

#[tokio::main]
async fn main() -> Result<()> {
    let words: Vec<_> = std::env::args().collect();
    if words[1] == "serve" {
        let listener = TcpListener::bind(format!("127.0.0.1:{}", words[2])).await?;
        loop {
            tokio::spawn(answer(listener.accept().await?.0));
        }
    }
    for value in &words[2..] {
        save(value).await?;
        println!("{value}");
    }
    Ok(())
}
