/** The ids of the panels that the workspace always knows. They are stored with the layout. */

export const LAB = 'lab';
export const TERMINALS = 'terminals';
/** Saved layouts know the topology panel by its former name. */
export const TOPOLOGY = 'picture';
export const TIMELINE = 'timeline';
