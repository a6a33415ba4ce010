// Arrow keys, Home and End on the board of members.

import { lookUp } from "../model/text.js";

/** @param {KeyboardEvent & {target: HTMLElement, currentTarget: HTMLElement}} event */
export function moveFocus(event) {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const tiles = [...event.currentTarget.querySelectorAll("button")];
  const index = tiles.findIndex((tile) => tile === event.target);
  if (event.key === "Tab") {
    leave(tiles);
    return;
  }
  const moves = {
    ArrowLeft: () => tiles[index - 1],
    ArrowRight: () => tiles[index + 1],
    ArrowUp: () => inNextRow(tiles, event.target, -1),
    ArrowDown: () => inNextRow(tiles, event.target, 1),
    Home: () => tiles[0],
    End: () => tiles.at(-1),
  };
  const next = lookUp(moves, event.key)?.();
  if (!next) return;
  event.preventDefault();
  next.focus();
}

/**
 * Returns the focus to the board's tab stop, from where the browser moves it off the board.
 * @param {HTMLElement[]} tiles
 */
function leave(tiles) {
  tiles.find((tile) => tile.tabIndex === 0)?.focus({ preventScroll: true });
}

/** @param {HTMLElement[]} tiles @param {HTMLElement} from @param {1 | -1} direction */
function inNextRow(tiles, from, direction) {
  return tiles
    .map((tile) => ({
      tile,
      ahead: (tile.offsetTop - from.offsetTop) * direction,
      aside: Math.abs(tile.offsetLeft - from.offsetLeft),
    }))
    .filter(({ ahead }) => ahead > 0)
    .sort((a, b) => a.ahead - b.ahead || a.aside - b.aside)[0]?.tile;
}
