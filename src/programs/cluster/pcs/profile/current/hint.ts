import type { Pcs } from '../../context';
import { PcsError } from '../../errors';
import { type Command, isRouter, type Route } from '../../router';

/**
 * A command that has lost options: its error about an unsupported option points to the manual. `removed` are the lost
 * options, separated by spaces. `applies` limits the hint to certain calls.
 */
export function hinted(removed: string, release = '0.12', applies: (pcs: Pcs) => boolean = () => true) {
  return (original: Route): Command => {
    if (isRouter(original) || original.options === 'any') throw new Error('expected a pcs command with options');
    const options = original.options.filter((name) => !removed.split(' ').includes(name));
    return {
      options: 'any',
      run(pcs, args) {
        try {
          pcs.options.allow(...options);
        } catch (failure) {
          if (!(failure instanceof PcsError) || !applies(pcs)) throw failure;
          const hint = `Syntax has changed from previous version. See 'man pcs' -> Changes in pcs-${release}.`;
          throw new PcsError(`${failure.message}\nHint: ${hint}`);
        }
        return original.run(pcs, args);
      },
    };
  };
}

/** `refresh --full` went with pcs 0.11. */
export const hintedRefresh = hinted('', '0.11', (pcs) => pcs.options.has('--full'));
