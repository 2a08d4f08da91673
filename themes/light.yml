# For light backgrounds.
name: light
roles:
  text: {fg: default}
  dim: {fg: "#5f6672", fg16: bright-black}
  strong: {fg: "#14181f", fg16: black}
  frame: {fg: "#848b97", fg16: bright-black}
  frame-focus: {fg: "#4c566a", fg16: black}
  frame-bad: {fg: "#b3261e", fg16: red}
  title: {fg: "#4c566a", fg16: black}
  title-focus: {fg: "#14181f", fg16: black, attrs: [bold]}
  age: {fg: "#5f6672", fg16: bright-black}
  stale: {fg: "#855800", fg16: yellow}
  bar: {fg: "#1f5f99", fg16: blue}
  key: {fg: "#1f5f99", fg16: blue}
  hint: {fg: "#5f6672", fg16: bright-black}
  ok: {fg: "#23702a", fg16: green}
  drift: {fg: "#872a8f", fg16: magenta}
  warn: {fg: "#855800", fg16: yellow}
  crit: {fg: "#b3261e", fg16: red}
  unknown: {fg: "#3f5f8f", fg16: blue}
  unreachable: {fg: "#992f00", fg16: red}
  added: {fg: "#256b2a", fg16: green}
  added-word: {fg: "#0d3a12", bg: "#bfe6bf", fg16: black, bg16: green}
  removed: {fg: "#a32a23", fg16: red}
  removed-word: {fg: "#5c0f0a", bg: "#f6c6c2", fg16: black, bg16: red}
  head: {fg: "#1f5f99", fg16: blue, attrs: [bold]}
  line-number: {fg: "#676e7a", fg16: bright-black}
  space: {fg: "#72688a", fg16: bright-black}
  heading: {fg: "#14181f", fg16: black, attrs: [bold, underline]}
  code: {fg: "#4d5f1f", fg16: green}
  link: {fg: "#1f5f99", fg16: blue, attrs: [underline]}
  field: {fg: "#14181f", bg: "#e4e8ee", fg16: default, bg16: default}
  badge: {fg: "#ffffff", bg: "#855800", fg16: black, bg16: yellow}
  alarm: {fg: "#ffffff", bg: "#b3261e", fg16: bright-white, bg16: red, attrs: [bold]}
  selected: {bg: "#dfe9f7", bg16: cyan}
