/** What a Python text consists of. Lines count from 1. */
export type Node =
  | { readonly kind: 'constant'; readonly value: null | boolean | bigint | number | string; readonly isBytes?: boolean }
  | { readonly kind: 'ellipsis' }
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'template'; readonly parts: readonly (string | Hole)[] }
  | { readonly kind: 'list' | 'tuple' | 'set'; readonly items: readonly Node[] }
  | { readonly kind: 'dict'; readonly entries: readonly (readonly [Node | null, Node])[] }
  | { readonly kind: 'star'; readonly value: Node }
  | { readonly kind: 'unary'; readonly operator: string; readonly value: Node }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Node; readonly right: Node }
  | { readonly kind: 'and' | 'or'; readonly left: Node; readonly right: Node }
  | { readonly kind: 'compare'; readonly left: Node; readonly rest: readonly (readonly [string, Node])[] }
  | { readonly kind: 'if'; readonly test: Node; readonly yes: Node; readonly no: Node }
  | { readonly kind: 'call'; readonly callee: Node; readonly args: readonly Argument[] }
  | { readonly kind: 'attribute'; readonly value: Node; readonly name: string }
  | { readonly kind: 'item'; readonly value: Node; readonly index: Node }
  | { readonly kind: 'slice'; readonly from: Node | null; readonly to: Node | null; readonly step: Node | null }
  | { readonly kind: 'lambda'; readonly definition: Definition }
  | {
      readonly kind: 'comprehension';
      readonly type: 'list' | 'set' | 'dict' | 'generator';
      readonly item: Node;
      readonly value: Node | null;
      readonly loops: readonly Loop[];
    }
  | { readonly kind: 'assign'; readonly name: string; readonly value: Node }
  | { readonly kind: 'yield'; readonly value: Node | null; readonly isFrom: boolean };

/** A value within an f-string. */
export interface Hole {
  readonly value: Node;
  readonly conversion: string;
  readonly format: readonly (string | Hole)[];
}

export interface Argument {
  readonly value: Node;
  /** `name=`, `*` or `**`; null: by its place. */
  readonly name: string | null;
}

export interface Loop {
  readonly target: Node;
  readonly source: Node;
  readonly tests: readonly Node[];
}

export interface Parameter {
  readonly name: string;
  readonly kind: 'plain' | 'keyword' | '*' | '**';
  readonly start: Node | null;
}

export interface Definition {
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly body: readonly Statement[];
  readonly isGenerator: boolean;
}

export type Statement = { readonly line: number } & (
  | { readonly kind: 'expression'; readonly value: Node }
  | { readonly kind: 'assignment'; readonly targets: readonly Node[]; readonly value: Node }
  | { readonly kind: 'change'; readonly target: Node; readonly operator: string; readonly value: Node }
  | { readonly kind: 'pass' | 'break' | 'continue' }
  | { readonly kind: 'return'; readonly value: Node | null }
  | { readonly kind: 'raise'; readonly value: Node | null; readonly cause: Node | null }
  | { readonly kind: 'global' | 'nonlocal'; readonly names: readonly string[] }
  | { readonly kind: 'delete'; readonly targets: readonly Node[] }
  | { readonly kind: 'assert'; readonly test: Node; readonly message: Node | null }
  | { readonly kind: 'import'; readonly names: readonly (readonly [string, string | null])[] }
  | { readonly kind: 'from'; readonly module: string; readonly names: readonly (readonly [string, string | null])[] }
  | { readonly kind: 'if'; readonly test: Node; readonly yes: Block; readonly no: Block }
  | { readonly kind: 'while'; readonly test: Node; readonly body: Block; readonly no: Block }
  | { readonly kind: 'for'; readonly target: Node; readonly source: Node; readonly body: Block; readonly no: Block }
  | {
      readonly kind: 'try';
      readonly body: Block;
      readonly handlers: readonly { readonly type: Node | null; readonly name: string | null; readonly body: Block }[];
      readonly no: Block;
      readonly last: Block;
    }
  | { readonly kind: 'with'; readonly items: readonly (readonly [Node, Node | null])[]; readonly body: Block }
  | { readonly kind: 'function'; readonly definition: Definition; readonly decorators: readonly Node[] }
  | {
      readonly kind: 'class';
      readonly name: string;
      readonly bases: readonly Argument[];
      readonly body: Block;
      readonly decorators: readonly Node[];
    }
);

export type Block = readonly Statement[];
