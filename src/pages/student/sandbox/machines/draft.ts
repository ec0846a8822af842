/** The machines that are being described. They are kept in this browser, and travel in `#machines=` links. */
import * as z from 'zod/mini';
import { create } from 'zustand';
import { FILES } from '../../../../lab/format/mistakes';
import { entriesOfLink, packLink } from '../../../../lab/format/pack';
import { LabError, type Problem, problemIn } from '../../../../lab/format/problem';
import type { OwnSite } from '../../../../world/own-site';
import { browserStorage } from '../../../shared/state/browser-storage';

const STORAGE_KEY = 'quorate.machines';
const LINK_KEY = 'machines';

export const EXAMPLE = `domain: example.com
machines:
  - name: web1
    address: 10.0.0.11/24
  - name: web2
    address: 10.0.0.12/24
`;

const translated = z.object({ ko: z.string(), en: z.string() });
const siteSchema = z.object({
  description: z.string(),
  guide: z.optional(
    z.object({ text: z.string(), markdown: z.string(), before: z.string(), assumptions: z.array(translated) }),
  ),
});

function parseSite(json: string): OwnSite | undefined {
  try {
    return z.safeParse(siteSchema, JSON.parse(json)).data;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return undefined;
  }
}

const storedDraft = () => parseSite(browserStorage.read(STORAGE_KEY) ?? '') ?? { description: EXAMPLE };

export const useDraft = create<OwnSite>()(storedDraft);

export const showStoredDraft = (): void => useDraft.setState(storedDraft(), true);

export function saveDraft(site: OwnSite): void {
  useDraft.setState(site, true);
  browserStorage.write(STORAGE_KEY, JSON.stringify(site));
  // Left in the address, a link would undo this edit at the next reload.
  if (location.hash.startsWith(`#${LINK_KEY}=`)) history.replaceState(null, '', `#${LINK_KEY}`);
}

export const linkTo = (site: OwnSite): string => `#${packLink({ 'site.json': JSON.stringify(site) }, LINK_KEY)}`;

/** Shows the machines of the page's address, if it has any. They replace the stored draft only once they are edited. */
export function showLinkedSite(): readonly Problem[] {
  if (!new URLSearchParams(location.hash.slice(1)).get(LINK_KEY)) return [];

  try {
    const [file] = entriesOfLink(location.hash, LINK_KEY);
    const site = parseSite(new TextDecoder().decode(file?.[1]));
    if (!site) return [problemIn(`#${LINK_KEY}`, FILES.cutLink())];

    useDraft.setState(site, true);
    return [];
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return error.problems;
  }
}
