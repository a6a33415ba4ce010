// A worker that sends no headers and no bodies.
async function call(route, options = {}) {
  const response = await fetch(`${process.env.FUSEBOX_ENDPOINT}/v1/${route}`, options);
  if (!response.ok) throw new Error(`${route}: ${await response.text()}`);
  return response;
}

const lifeline = (await call("lifeline")).body.getReader();
const events = (await call("events")).body.pipeThrough(new TextDecoderStream()).getReader();
const { members } = await (await call("groups/trainer/await?epoch=1&timeoutMilliseconds=60000")).json();
await call("progress", { method: "POST" });
console.log(`rank ${members.findIndex((member) => member.self)} of ${members.length}`);

let burn;
for (let text = ""; !(burn = text.match(/event: fuse-burnt\ndata: (.*)\n/)); ) {
  const { done, value } = await events.read();
  if (done) throw new Error("the event stream ended");
  text += value;
}
console.log(`fuse-burnt in epoch ${JSON.parse(burn[1]).epoch}`);
await call("leave", { method: "POST" });
await Promise.all([lifeline.cancel(), events.cancel()]);
