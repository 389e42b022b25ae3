package shop

func init() { OnlyTested() }
