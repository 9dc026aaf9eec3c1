// A sound server on Node.js. RuntimesTest describes its protocol.
const fs = require('node:fs/promises');
const http = require('node:http');

async function save(value) {
  const draft = await fs.open('.' + value, 'w');
  await draft.writeFile(value + '\n');
  await draft.sync(); // syncs the value
  await draft.close();
  await fs.rename('.' + value, value);
  const folder = await fs.open('.');
  await folder.sync();
  await folder.close();
}

async function load() {
  let text = '';
  for (const name of await fs.readdir('.')) if (name.startsWith('c')) text += await fs.readFile(name);
  return text;
}

async function main(mode, ...words) {
  if (mode === 'serve') {
    http.createServer(async (request, response) => {
      response.end(request.method === 'GET' ? await load() : await save(request.url.slice(1)));
    }).listen(Number(words[0]), '127.0.0.1');
    return;
  }
  for (const value of words) {
    await save(value);
    console.log(value);
  }
}

main(...process.argv.slice(2));
