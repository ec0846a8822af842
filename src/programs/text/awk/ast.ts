/** What is asked for by position in a program's text, for messages. */
interface Place {
  readonly line: number;
}

export type Expression =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'string'; readonly value: string }
  /** A regular expression as it stands; by itself it is matched against the record. */
  | { readonly kind: 'regex'; readonly source: string }
  | Variable
  | { readonly kind: 'field'; readonly index: Expression }
  | Element
  | { readonly kind: 'assign'; readonly operator: string; readonly target: Target; readonly value: Expression }
  | { readonly kind: 'step'; readonly target: Target; readonly by: 1 | -1; readonly isPrefix: boolean }
  | { readonly kind: 'unary'; readonly operator: '!' | '-' | '+'; readonly operand: Expression }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'and' | 'or'; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'match'; readonly negated: boolean; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'in'; readonly subscripts: readonly Expression[]; readonly array: Variable }
  | { readonly kind: 'choice'; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly kind: 'group'; readonly inner: Expression }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[]; readonly isBuiltin: boolean }
  | {
      readonly kind: 'getline';
      readonly from: 'main' | 'file' | 'command';
      readonly source: Expression | null;
      readonly target: Target | null;
    };

export interface Variable {
  readonly kind: 'variable';
  readonly name: string;
  /** Its place among the function's parameters; -1: global. */
  readonly slot: number;
}

export interface Element {
  readonly kind: 'element';
  readonly array: Variable;
  readonly subscripts: readonly Expression[];
}

export type Target = Variable | Element | { readonly kind: 'field'; readonly index: Expression };

export type Statement = Place &
  (
    | { readonly kind: 'block'; readonly body: readonly Statement[] }
    | { readonly kind: 'expression'; readonly value: Expression }
    | {
        readonly kind: 'print';
        readonly isFormatted: boolean;
        readonly args: readonly Expression[];
        readonly redirection: { readonly operator: '>' | '>>' | '|'; readonly target: Expression } | null;
      }
    | { readonly kind: 'if'; readonly test: Expression; readonly yes: Statement; readonly no: Statement | null }
    | { readonly kind: 'while'; readonly test: Expression; readonly body: Statement; readonly isFirst: boolean }
    | {
        readonly kind: 'for';
        readonly start: Statement | null;
        readonly test: Expression | null;
        readonly step: Statement | null;
        readonly body: Statement;
      }
    | { readonly kind: 'each'; readonly key: Variable; readonly array: Variable; readonly body: Statement }
    | {
        readonly kind: 'switch';
        readonly value: Expression;
        readonly cases: readonly { readonly value: Expression | null; readonly body: readonly Statement[] }[];
      }
    | { readonly kind: 'delete'; readonly array: Variable; readonly subscripts: readonly Expression[] | null }
    | { readonly kind: 'next' | 'nextfile' | 'break' | 'continue' }
    | { readonly kind: 'exit' | 'return'; readonly value: Expression | null }
  );

export interface Rule {
  readonly when: 'BEGIN' | 'END' | 'BEGINFILE' | 'ENDFILE' | 'record';
  readonly from: Expression | null;
  /** The end of a range. */
  readonly to: Expression | null;
  /** Null: the record is printed. */
  readonly body: Statement | null;
}

export interface AwkFunction {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly body: Statement;
}

export interface AwkProgram {
  readonly rules: readonly Rule[];
  readonly functions: ReadonlyMap<string, AwkFunction>;
}
