module fusebox.dev/run

go 1.26.0

// Without this line, an older Go would fetch 1.26.0 itself, which lacks all later security fixes.
toolchain go1.27.3
