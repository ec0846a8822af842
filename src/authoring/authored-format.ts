import { FIRST_FORMAT } from '../lab/format/features';

/** The format of imported labs. They use nothing newer, so a draft keeps its revision, and 1.3.0 can open them. */
export const AUTHORED_FORMAT = FIRST_FORMAT.siteEquipment;
