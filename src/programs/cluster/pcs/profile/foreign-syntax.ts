import type { ToolSetName } from '../../../../world/tool-set';
import type { ForeignSyntax } from './rewrite';

export async function foreignSyntaxOf(tools: ToolSetName = 'course'): Promise<readonly ForeignSyntax[]> {
  if (tools === 'course') return (await import('./course/later-syntax')).LATER_SYNTAX;
  return (await import('./current/removed-syntax')).REMOVED_SYNTAX;
}
