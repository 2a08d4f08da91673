# For dark backgrounds, with blue and orange in place of green and red.
name: colour-blind
roles:
  text: {fg: default}
  dim: {fg: "#8d95a3", fg16: bright-black}
  strong: {fg: "#e6e9ef", fg16: bright-white}
  frame: {fg: "#656d7c", fg16: bright-black}
  frame-focus: {fg: "#9aa7bd", fg16: white}
  frame-bad: {fg: "#ff8326", fg16: red}
  title: {fg: "#a9b1bf", fg16: white}
  title-focus: {fg: "#e6e9ef", fg16: bright-white, attrs: [bold]}
  age: {fg: "#8d95a3", fg16: bright-black}
  stale: {fg: "#f5ee8c", fg16: yellow}
  bar: {fg: "#8fb4d9", fg16: cyan}
  key: {fg: "#8fb4d9", fg16: cyan}
  hint: {fg: "#8d95a3", fg16: bright-black}
  ok: {fg: "#5fafff", fg16: cyan}
  drift: {fg: "#e0a8d0", fg16: magenta}
  warn: {fg: "#f5ee8c", fg16: yellow}
  crit: {fg: "#ff8326", fg16: bright-red, attrs: [bold]}
  unknown: {fg: "#b0b4bc", fg16: blue}
  unreachable: {fg: "#f0955f", fg16: red}
  added: {fg: "#7fbfff", fg16: cyan}
  added-word: {fg: "#e0f0ff", bg: "#14508a", fg16: black, bg16: cyan}
  removed: {fg: "#f5a94f", fg16: yellow}
  removed-word: {fg: "#fff3e0", bg: "#7a4400", fg16: black, bg16: yellow}
  head: {fg: "#8fb4d9", fg16: cyan, attrs: [bold]}
  line-number: {fg: "#828a98", fg16: bright-black}
  space: {fg: "#94889e", fg16: bright-black}
  heading: {fg: "#e6e9ef", fg16: bright-white, attrs: [bold, underline]}
  code: {fg: "#c9c5a8", fg16: white}
  link: {fg: "#8fb4d9", fg16: cyan, attrs: [underline]}
  field: {fg: "#e6e9ef", bg: "#2a303b", fg16: default, bg16: default}
  badge: {fg: "#1b1e24", bg: "#f5ee8c", fg16: black, bg16: yellow}
  alarm: {fg: "#000000", bg: "#ff8326", fg16: bright-white, bg16: red, attrs: [bold]}
  selected: {bg: "#28323f", bg16: blue}
