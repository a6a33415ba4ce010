package dev.fusebox.lab.table;

/**
 * The result of one row.
 *
 * @param text the content of the table cell
 * @param met whether the bound holds
 */
record RowResult(String text, boolean met) {}
