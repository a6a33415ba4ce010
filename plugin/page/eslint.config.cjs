// This file is CommonJS, because only require() finds the tools through NODE_PATH.
const { configs } = require("@eslint/js");

module.exports = [
  configs.recommended,
  // tsc knows the browser's names.
  { rules: { "no-undef": "off", eqeqeq: "error", "prefer-const": "error", "no-shadow": "error", "no-eval": "error" } },
  // The model is pure: it has no name of the browser, no clock and no view.
  {
    files: ["static/model/*.js"],
    rules: {
      "no-undef": "error",
      "no-restricted-imports": ["error", { patterns: ["../*"] }],
      "no-restricted-properties": [
        "error",
        { object: "Date", property: "now" },
        { object: "Math", property: "random" },
      ],
    },
  },
  {
    files: ["static/**/*.js"],
    rules: {
      "no-restricted-syntax": [
        "error",
        {
          selector: "Identifier[name=/^(innerHTML|outerHTML|insertAdjacentHTML|DOMParser)$/]",
          message: "Text from a cluster must stay text. Use h() of view/dom.js.",
        },
        {
          selector: [
            "ImportDefaultSpecifier",
            "ImportNamespaceSpecifier",
            "ImportExpression",
            "ExportDefaultDeclaration",
            "ExportAllDeclaration",
            "ExportSpecifier",
            "ExportNamedDeclaration > [kind='let']",
          ].join(),
          message: "report.go joins only named imports, and exported functions, classes and constants.",
        },
      ],
    },
  },
];
