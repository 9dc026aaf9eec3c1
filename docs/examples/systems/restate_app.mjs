// A virtual object of Restate that keeps a list.
import { createServer } from "node:http2";
import { createEndpointHandler, object } from "@restatedev/restate-sdk";

const [host, port] = process.argv.slice(2);
const list = async (context) => (await context.get("notes")) ?? [];
const add = async (context, note) => context.set("notes", [...(await list(context)), note]);

createServer(createEndpointHandler({ services: [object({ name: "notes", handlers: { add, list } })] })).listen(port, host);
