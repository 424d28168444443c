<paretofrontier><bid/></paretofrontier>
