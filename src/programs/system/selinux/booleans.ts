import { BOOLEANS } from '../../../machine/selinux/mode';

export const isKnown = (name: string) => BOOLEANS.some((each) => each === name);
