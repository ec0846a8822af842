import { BOOLEANS } from '../../../machine/selinux';

export const isKnown = (name: string) => BOOLEANS.some((each) => each === name);
