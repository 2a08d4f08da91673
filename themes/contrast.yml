# High contrast; no two states differ only in red and green.
name: contrast
roles:
  text: {fg: "#ffffff", fg16: bright-white}
  dim: {fg: "#c8c8c8", fg16: white}
  strong: {fg: "#ffffff", fg16: bright-white, attrs: [bold]}
  frame: {fg: "#c8c8c8", fg16: white}
  frame-focus: {fg: "#ffff00", fg16: bright-yellow, attrs: [bold]}
  frame-bad: {fg: "#ff8c00", fg16: bright-red, attrs: [bold]}
  title: {fg: "#ffffff", fg16: bright-white}
  title-focus: {fg: "#ffff00", fg16: bright-yellow, attrs: [bold]}
  age: {fg: "#c8c8c8", fg16: white}
  stale: {fg: "#ffff00", fg16: bright-yellow, attrs: [underline]}
  bar: {fg: "#c8c8c8", fg16: white}
  key: {fg: "#ffff00", fg16: bright-yellow, attrs: [bold]}
  hint: {fg: "#ffffff", fg16: bright-white}
  ok: {fg: "#56b4e9", fg16: bright-cyan}
  drift: {fg: "#f0a0ff", fg16: bright-magenta, attrs: [bold]}
  warn: {fg: "#ffd700", fg16: bright-yellow, attrs: [bold]}
  crit: {fg: "#ff6a00", fg16: bright-red, attrs: [bold, underline]}
  unknown: {fg: "#c8c8ff", fg16: bright-blue}
  unreachable: {fg: "#ff9a5c", fg16: bright-red, attrs: [bold]}
  added: {fg: "#56b4e9", fg16: bright-cyan}
  added-word: {fg: "#000000", bg: "#56b4e9", fg16: black, bg16: cyan}
  removed: {fg: "#ff9a5c", fg16: bright-red}
  removed-word: {fg: "#000000", bg: "#ff9a5c", fg16: black, bg16: red}
  head: {fg: "#ffff00", fg16: bright-yellow, attrs: [bold]}
  line-number: {fg: "#c8c8c8", fg16: white}
  space: {fg: "#c8c8c8", fg16: white}
  heading: {fg: "#ffffff", fg16: bright-white, attrs: [bold, underline]}
  code: {fg: "#ffffff", fg16: bright-white, attrs: [bold]}
  link: {fg: "#56b4e9", fg16: bright-cyan, attrs: [underline]}
  field: {fg: "#ffffff", bg: "#303030", fg16: bright-white, bg16: black, attrs: [underline]}
  badge: {fg: "#000000", bg: "#ffd700", fg16: black, bg16: yellow, attrs: [bold]}
  alarm: {fg: "#000000", bg: "#ff6a00", fg16: black, bg16: red, attrs: [bold]}
  selected: {fg: "#000000", bg: "#ffff00", fg16: black, bg16: yellow}
