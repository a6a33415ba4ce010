// The page's only requests: the stream of facts, and the demo's faults.

const SILENCE_MILLISECONDS = 15_000;
const FIRST_RETRY_MILLISECONDS = 500;
const LONGEST_RETRY_MILLISECONDS = 5000;

/**
 * Follows the stream until the returned function is called. EventSource alone would give up after an HTTP error, and
 * would not notice a silent connection.
 * @param {string} key The group whose pods and views are wanted, or empty.
 * @param {(message: Message) => void} onMessage
 * @param {() => void} onLoss
 */
export function follow(key, onMessage, onLoss) {
  /** @type {EventSource} */
  let stream;
  let timer = 0;
  let delay = FIRST_RETRY_MILLISECONDS;

  /** @param {number} milliseconds @param {() => void} action */
  function after(milliseconds, action) {
    clearTimeout(timer);
    timer = window.setTimeout(action, milliseconds);
  }

  function connect() {
    stream = new EventSource(key ? `events?group=${encodeURIComponent(key)}` : "events");
    stream.onerror = retry;
    stream.onmessage = (event) => {
      delay = FIRST_RETRY_MILLISECONDS;
      after(SILENCE_MILLISECONDS, retry);
      onMessage(JSON.parse(event.data));
    };
    after(SILENCE_MILLISECONDS, retry);
  }

  function retry() {
    stream.close();
    after(delay * (0.5 + Math.random() / 2), connect);
    delay = Math.min(2 * delay, LONGEST_RETRY_MILLISECONDS);
    onLoss();
  }

  connect();
  return () => {
    stream.close();
    clearTimeout(timer);
  };
}

/**
 * Returns why the demo refused the fault, or an empty text.
 * @param {string} action
 * @param {string} member
 */
export async function requestFault(action, member) {
  try {
    const options = { method: "POST", signal: AbortSignal.timeout(SILENCE_MILLISECONDS) };
    const response = await fetch(`fault?${new URLSearchParams({ action, member })}`, options);
    return response.ok ? "" : await response.text();
  } catch {
    return "The demo does not answer. Check that it still runs.";
  }
}
