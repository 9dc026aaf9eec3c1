// With an address to listen on, an API that enqueues the path of each request. Without one, a worker.
import { createServer } from "node:http";
import { PgBoss } from "pg-boss";

const [host, port] = process.argv.slice(2);
const boss = await new PgBoss(process.env.DATABASE_URL).on("error", console.error).start();

if (port) {
  await boss.createQueue("notes", { retryLimit: 100, expireInSeconds: 10 });
  createServer((request, response) =>
    boss.send("notes", { note: request.url.slice(1) }).then(
      () => response.end(),
      () => response.writeHead(503).end(),
    ),
  ).listen(port, host);
} else {
  await boss.work("notes", { batchSize: 50 }, (jobs) =>
    boss.getDb().executeSql("insert into done select unnest($1::text[])", [jobs.map((job) => job.data.note)]),
  );
}
