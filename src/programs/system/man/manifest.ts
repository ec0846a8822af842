import { type Manifest, together } from '../../kit/family';

/** man and short pages of the project's own. */
export const manifest: Manifest = {
  programs: together('apropos man whatis', async () => (await import('./programs')).programs),
};
