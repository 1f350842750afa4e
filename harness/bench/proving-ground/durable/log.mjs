// @ts-check
// Registers in an append-only log, behind HTTP: log.mjs IP PORT FILE on|off|mostly fatal|ignored|postponed
import { open } from "node:fs/promises";
import { createServer } from "node:http";
import { argv } from "node:process";

const [ip, port, file, sync, errors] = argv.slice(2);
const log = await open(file, "a+");
/** @type {Map<string, string>} */
const values = new Map();
let changes = 0;
let logSize = 0;
let unwritten = "";

async function recover() {
  const content = await log.readFile();
  const end = content.lastIndexOf("\n") + 1;
  for (const line of content.toString("utf8", 0, end).split("\n").slice(0, -1)) {
    const [key, value] = JSON.parse(line);
    values.set(key, value);
  }
  await log.truncate(end);
  logSize = end;
  // After a kill the log may have unsynced records, which clients are about to read.
  if (sync !== "off") await log.datasync();
}

/**
 * @param {string} key
 * @param {string} value empty to delete it
 */
async function store(key, value) {
  const records = unwritten + JSON.stringify([key, value]) + "\n";
  unwritten = "";
  try {
    await log.appendFile(records);
    logSize += Buffer.byteLength(records);
  } catch (error) {
    if (errors === "fatal") throw error;
    if (errors === "postponed") {
      await log.truncate(logSize);
      unwritten = records;
    }
  }
  changes += 1;
  if (sync === "on" || (sync === "mostly" && changes % 200 !== 0)) await log.datasync();
  values.set(key, value);
}

let latestChange = recover();
await latestChange;
createServer((request, response) => {
  const key = request.url ?? "";
  let body = "";
  request.on("data", (chunk) => (body += chunk));
  request.on("end", async () => {
    if (request.method === "GET") {
      response.end(values.get(key));
    } else {
      latestChange = latestChange.then(() => store(key, body));
      await latestChange;
      response.end();
    }
  });
}).listen(Number(port), ip);
