# The terminal's own palette, on any background. The contrast depends on that palette.
name: terminal
roles:
  text: {}
  dim: {attrs: [dim]}
  strong: {attrs: [bold]}
  frame: {attrs: [dim]}
  frame-focus: {}
  frame-bad: {fg16: red}
  title: {}
  title-focus: {attrs: [bold]}
  age: {attrs: [dim]}
  stale: {fg16: yellow}
  bar: {}
  key: {fg16: cyan}
  hint: {attrs: [dim]}
  ok: {fg16: green}
  drift: {fg16: magenta}
  warn: {fg16: yellow}
  crit: {fg16: bright-red, attrs: [bold]}
  unknown: {fg16: cyan}
  unreachable: {fg16: bright-red}
  added: {fg16: green}
  added-word: {fg16: green, attrs: [reverse]}
  removed: {fg16: bright-red}
  removed-word: {fg16: bright-red, attrs: [reverse]}
  head: {fg16: cyan, attrs: [bold]}
  line-number: {attrs: [dim]}
  space: {attrs: [dim]}
  heading: {attrs: [bold, underline]}
  code: {fg16: green}
  link: {fg16: cyan, attrs: [underline]}
  field: {attrs: [underline]}
  badge: {fg16: yellow, attrs: [reverse]}
  alarm: {fg16: bright-red, attrs: [reverse, bold]}
  selected: {attrs: [reverse]}
