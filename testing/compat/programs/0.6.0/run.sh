#!/bin/sh
# A command line with options in both spellings. The command's own shell expands the variables.
# shellcheck disable=SC2016
exec "$FUSEBOX_RUN" --group trainer --torchrun --master-port=29400 --restarts 2 --give-up-after 3 --grace 10s \
  --sigterm-all --wait=24h --agent-wait 60s --on-join continue --watch-ranks --fail-with-rank \
  --on-hang 'echo "$FUSEBOX_PID"' --error-lines 5 \
  -- sh -c 'echo "rank $RANK of $WORLD_SIZE in epoch $FUSEBOX_EPOCH, leader $MASTER_ADDR:$MASTER_PORT"
    echo "member $FUSEBOX_RANK of $FUSEBOX_WORLD_SIZE in $FUSEBOX_GROUP, leader $FUSEBOX_LEADER_ADDRESS"'
