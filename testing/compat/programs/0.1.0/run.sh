#!/bin/sh
# A command line with options of this release. The command's own shell expands the variables.
# shellcheck disable=SC2016
exec "$FUSEBOX_RUN" --group trainer --torchrun --master-port 29400 --restarts 2 --grace 10s --on-join continue \
  -- sh -c 'echo "rank $RANK of $FUSEBOX_WORLD_SIZE in epoch $FUSEBOX_EPOCH, leader $MASTER_ADDR:$MASTER_PORT"'
