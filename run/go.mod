module fusebox.dev/run

go 1.27.0

// Without this line, an older Go would fetch 1.27.0 itself, which lacks all later security fixes.
toolchain go1.27.5
