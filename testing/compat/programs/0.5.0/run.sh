#!/bin/sh
# A command line with options of this release. The command's own shell expands the variables.
# shellcheck disable=SC2016
exec "$FUSEBOX_RUN" --torchrun --master-port=29400 --wait=24h --on-join continue --error-lines 0 \
  -- sh -c 'echo "rank $RANK of $WORLD_SIZE in epoch $FUSEBOX_EPOCH, leader $MASTER_ADDR:$MASTER_PORT"'
