/** Commands of the real targetcli, with the paths that have them. They apply where no node implements the command. */
export const FALLBACK_COMMANDS: ReadonlyMap<string, RegExp> = new Map([
  ['enable_iser', /\/portals\/[^/]+$/],
  ['enable_offload', /\/portals\/[^/]+$/],
  ['info', /./],
  ['status', /./],
  ['refresh', /./],
  ['bookmarks', /./],
  ['create', /^\/(backstores\/[^/]+(\/[^/]+\/alua)?|[^/]+(?<!backstores))$/],
  ['delete', /^\/(backstores\/[^/]+(\/[^/]+\/alua)?|[^/]+(?<!backstores))$/],
  ['saveconfig', /^\/backstores\/[^/]+\/[^/]+$/],
  ['version', /^\/(backstores\/[^/]+\/[^/]+|[^/]+(?<!backstores))$/],
]);
