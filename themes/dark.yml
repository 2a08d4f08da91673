# For dark backgrounds. Only states and the cursor have strong colours.
name: dark
roles:
  text: {fg: default}
  dim: {fg: "#8d95a3", fg16: bright-black}
  strong: {fg: "#e6e9ef", fg16: bright-white}
  frame: {fg: "#656d7c", fg16: bright-black}
  frame-focus: {fg: "#9aa7bd", fg16: white}
  frame-bad: {fg: "#d76560", fg16: red}
  title: {fg: "#a9b1bf", fg16: white}
  title-focus: {fg: "#e6e9ef", fg16: bright-white, attrs: [bold]}
  age: {fg: "#8d95a3", fg16: bright-black}
  stale: {fg: "#d7a65f", fg16: yellow}
  bar: {fg: "#8fb4d9", fg16: cyan}
  key: {fg: "#8fb4d9", fg16: cyan}
  hint: {fg: "#8d95a3", fg16: bright-black}
  ok: {fg: "#7fae7a", fg16: green}
  drift: {fg: "#c792c9", fg16: magenta}
  warn: {fg: "#d7a65f", fg16: yellow}
  crit: {fg: "#ff827a", fg16: bright-red}
  unknown: {fg: "#8fa3bf", fg16: blue}
  unreachable: {fg: "#f0955f", fg16: red}
  added: {fg: "#8fc28a", fg16: green}
  added-word: {fg: "#d5f0d0", bg: "#24502a", fg16: black, bg16: green}
  removed: {fg: "#e58f89", fg16: red}
  removed-word: {fg: "#ffdedb", bg: "#6b2a28", fg16: black, bg16: red}
  head: {fg: "#8fb4d9", fg16: cyan, attrs: [bold]}
  line-number: {fg: "#828a98", fg16: bright-black}
  space: {fg: "#94889e", fg16: bright-black}
  heading: {fg: "#e6e9ef", fg16: bright-white, attrs: [bold, underline]}
  code: {fg: "#b9c7a0", fg16: green}
  link: {fg: "#8fb4d9", fg16: cyan, attrs: [underline]}
  field: {fg: "#e6e9ef", bg: "#2a303b", fg16: default, bg16: default}
  badge: {fg: "#1b1e24", bg: "#d7a65f", fg16: black, bg16: yellow}
  alarm: {fg: "#ffffff", bg: "#a8322d", fg16: bright-white, bg16: red, attrs: [bold]}
  selected: {bg: "#28323f", bg16: blue}
