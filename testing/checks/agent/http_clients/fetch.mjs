// Usage: node fetch.mjs URL [BODY]. Prints the response as it arrives.
const [url, body] = process.argv.slice(2);
const headers = { "Fusebox-Client": "test" };
const response = await fetch(url, body ? { method: "POST", body, headers } : { headers });
for await (const chunk of response.body ?? []) process.stdout.write(chunk);
process.exitCode = response.ok ? 0 : 1;
