// With an address to listen on, an API that enqueues the path of each request. Without one, a worker.
import { createServer } from "node:http";
import { Queue, Worker } from "bullmq";
import Redis from "ioredis";

const [redisHost, redisPort, host, port] = process.argv.slice(2);
const connection = new Redis({ host: redisHost, port: redisPort, maxRetriesPerRequest: null });

if (port) {
  const queue = new Queue("notes", { connection, defaultJobOptions: { attempts: 100 } }).on("error", console.error);
  createServer((request, response) =>
    queue.add("note", request.url.slice(1)).then(
      () => response.end(),
      () => response.writeHead(503).end(),
    ),
  ).listen(port, host);
} else {
  const options = { connection, maxStalledCount: 100 };
  new Worker("notes", (job) => connection.sadd("done", job.data), options).on("error", console.error);
}
