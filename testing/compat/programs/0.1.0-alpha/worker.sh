#!/bin/sh
# A worker that sends no headers and no bodies.
set -eu
api=$FUSEBOX_ENDPOINT/v1
pipes=$(mktemp -d)
mkfifo "$pipes/lifeline" "$pipes/events"
curl -fsN "$api/lifeline" >"$pipes/lifeline" &
lifeline=$!
curl -fsN "$api/events" >"$pipes/events" &
events=$!
trap 'kill "$lifeline" "$events"' EXIT
exec 3<"$pipes/lifeline" 4<"$pipes/events"
rm -r "$pipes"
read -r _ <&3
read -r _ <&4

selves=$(curl -fsS "$api/groups/trainer/await?epoch=1" | grep -o '"self":[a-z]*')
curl -fsS -X POST "$api/progress"
echo "rank $(echo "$selves" | sed '/true/,$d' | wc -l) of $(echo "$selves" | wc -l)"
while read -r line <&4 && [ "$line" != "event: fuse-burnt" ]; do :; done
read -r data <&4
echo "fuse-burnt in epoch $(echo "$data" | sed 's/.*"epoch":\([0-9]*\).*/\1/')"
curl -fsS -X POST "$api/leave"
