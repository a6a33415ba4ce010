#!/bin/sh
# A worker that names its client and its process, reports a step, and marks silent work.
set -eu
api=$FUSEBOX_ENDPOINT/v1
pipes=$(mktemp -d)
mkfifo "$pipes/lifeline" "$pipes/events"
curl -fsN -H 'Fusebox-Client: shell' -H "Fusebox-Process: $$" "$api/lifeline" >"$pipes/lifeline" &
lifeline=$!
curl -fsN -H 'Fusebox-Client: shell' -H "Fusebox-Process: $$" "$api/events" >"$pipes/events" &
events=$!
trap 'kill "$lifeline" "$events"' EXIT
exec 3<"$pipes/lifeline" 4<"$pipes/events"
rm -r "$pipes"
read -r _ <&3
read -r _ <&4

selves=$(curl -fsS -H 'Fusebox-Client: shell' -H "Fusebox-Process: $$" "$api/groups/trainer/await" |
  grep -o '"self":[a-z]*')
curl -fsS -H 'Fusebox-Client: shell' -H "Fusebox-Process: $$" -d '{"step": 1}' "$api/progress"
curl -fsS -H 'Fusebox-Client: shell' -d '{"seconds": 60, "id": "load"}' "$api/busy"
echo "rank $(echo "$selves" | sed '/true/,$d' | wc -l) of $(echo "$selves" | wc -l)"
while read -r line <&4 && [ "$line" != "event: fuse-burnt" ]; do :; done
read -r data <&4
echo "fuse-burnt in epoch $(echo "$data" | sed 's/.*"epoch":\([0-9]*\).*/\1/')"
curl -fsS -H 'Fusebox-Client: shell' -H "Fusebox-Process: $$" -d '{"reason": "done"}' "$api/leave"
