#!/bin/sh
# A command line with options of this release. The command's own shell expands the variables.
# shellcheck disable=SC2016
exec "$FUSEBOX_RUN" --group trainer --torchrun --master-port 29400 --restarts 2 --grace 10s --on-join continue \
  --agent-wait 60s --error-lines 5 --give-up-after 3 \
  -- sh -c 'echo "rank $RANK of $FUSEBOX_WORLD_SIZE in epoch $FUSEBOX_EPOCH, leader $MASTER_ADDR:$MASTER_PORT"'
