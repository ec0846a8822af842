import type { ToolSetName } from '../../../../world/tool-set';
import type { SyntaxRule } from './rewrite';

/** Syntax that another release accepts and the one in use refuses, often in the words for a typing mistake. */
export interface ForeignSyntax extends SyntaxRule {
  /** As it is typed, so that it needs no translation. */
  readonly syntax: string;
  /** The release that added it. Without this and `removedIn`, it is newer than both tool sets. */
  readonly addedIn?: string;
  readonly removedIn?: string;
}

export async function foreignSyntaxOf(tools: ToolSetName = 'course'): Promise<readonly ForeignSyntax[]> {
  if (tools === 'course') return (await import('./course/later-syntax')).LATER_SYNTAX;
  return (await import('./current/removed-syntax')).REMOVED_SYNTAX;
}
