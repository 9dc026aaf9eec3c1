// As subject.c.
use std::{thread, time::Duration};

fn commit_entry() {
    println!("after");
}

fn main() {
    thread::spawn(|| loop {
        println!("beat");
        thread::sleep(Duration::from_millis(2));
    });
    loop {
        println!("before");
        commit_entry();
        thread::sleep(Duration::from_millis(5));
    }
}
