import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { addressOf, readAddress } from "../static/model/address.js";
import { ago, duration, nameList, percent, printable, shorten, shortener, timestamp } from "../static/model/text.js";

test("a duration has at most two units, and carries when it is rounded", () => {
  equal([0, 212, 2310, 59_700, 65_000, 3_660_000, 90_000_000].map(duration), [
    "0 s",
    "212 ms",
    "2.3 s",
    "1 min",
    "1 min 5 s",
    "1 h 1 min",
    "1 d 1 h",
  ]);
});

test("a time in the future is just now, and a malformed one is unknown", () => {
  equal([ago(5000, 0), ago(0, 2900), ago(0, 130_000)], ["just now", "2 s ago", "2 min ago"]);
  equal([ago(NaN, 0), timestamp(NaN)], ["at an unknown time", "unknown time"]);
});

test("a share just below one is not rounded up to 100 %", () => {
  equal([0.99999, 1, undefined].map(percent), ["99.9 %", "100 %", "unknown"]);
});

test("a long name keeps its end, and a long list its beginning", () => {
  equal(shorten("pretraining-workers-0-17", 12), "pre…ers-0-17");
  equal([[..."abc"], [..."abcde"]].map(nameList), ["a, b and c", "a, b and 3 more"]);
});

test("long names that stand together lose only the words that they share", () => {
  /** @param {string[]} names */
  const short = (names) => names.map(shortener(names, 16));
  const domain = ".eu-central-1.compute.internal";
  equal(short([`ip-10-0-1-171${domain}`, `ip-10-0-2-9${domain}`, "gpu-7"]), [
    "ip-10-0-1-171…",
    "ip-10-0-2-9…",
    "gpu-7",
  ]);
  equal(short(["pretraining-workers-0-3-x7k2p", "pretraining-workers-0-4-m4qzr"]), ["…-0-3-x7k2p", "…-0-4-m4qzr"]);
  const apart = ["east-pool-of-large-machines-1", "west-pool-of-large-machines-1", "west-pool-of-large-machines-2"];
  equal(short(apart), apart);
});

test("escapes and direction overrides are spelt out, and line breaks stay", () => {
  equal(printable("\x1b[2J\u202e\x9b\n\té"), "\\x1b[2J\\u202e\\x9b\n\té");
});

test("an address gives back its group and incident, and a malformed one means the overview", () => {
  equal(readAddress(addressOf("ml/a/#%", "3-1")), { key: "ml/a/#%", incident: "3-1" });
  equal(readAddress("#/ml/%").key, "");
});
