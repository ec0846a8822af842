/** How the tools that talk to the running daemons behave: attrd_updater, crm_node and crmadmin. */
export interface LiveToolFacts {
  readonly attrdUpdater: {
    /** Whether a query that names no node is answered for all of them instead of the local one. */
    readonly queriesAll: boolean;
    /** The error without `--name`. If absent, the usage screen is printed. */
    readonly noName?: string;
    /** `change` is `NAME=VALUE`, or null for a query. */
    unreachable(change: string | null): string;
  };
  readonly crmNode: {
    /** The lines for a controller that can't be reached, by the command's long option. `node` is that of `--remove`. */
    unreachable(command: string, reason: string, node: string): string[];
    readonly dangerous: string;
    partition(names: readonly string[]): string;
  };
  readonly crmadmin: {
    unreachable(server: string, reason: string): string;
    /** The error of `--nodes` without a CIB, and its exit status. */
    readonly noCib: readonly [message: string, status: number];
  };
}
