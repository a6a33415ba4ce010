// A worker that names its client and its process, and reports a step.
async function call(route, options = {}) {
  const response = await fetch(`${process.env.FUSEBOX_ENDPOINT}/v1/${route}`, {
    ...options,
    headers: { "Fusebox-Client": "node", "Fusebox-Process": `${process.pid}` },
  });
  if (!response.ok) throw new Error(`${route}: ${await response.text()}`);
  return response;
}

const lifeline = (await call("lifeline")).body.getReader();
const events = (await call("events")).body.pipeThrough(new TextDecoderStream()).getReader();
const { members } = await (await call("groups/trainer/await")).json();
await call("progress", { method: "POST", body: JSON.stringify({ step: 1 }) });
console.log(`rank ${members.findIndex((member) => member.self)} of ${members.length}`);

let burn;
for (let text = ""; !(burn = text.match(/event: fuse-burnt\ndata: (.*)\n/)); ) {
  const { done, value } = await events.read();
  if (done) throw new Error("the event stream ended");
  text += value;
}
console.log(`fuse-burnt in epoch ${JSON.parse(burn[1]).epoch}`);
await call("leave", { method: "POST", body: JSON.stringify({ reason: "done" }) });
await Promise.all([lifeline.cancel(), events.cancel()]);
