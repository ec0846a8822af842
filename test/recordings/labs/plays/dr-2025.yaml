"It needs a third network. `dr` covers its commands."
