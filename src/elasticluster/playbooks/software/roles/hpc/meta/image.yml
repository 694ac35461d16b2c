---
files: []
cache: true
