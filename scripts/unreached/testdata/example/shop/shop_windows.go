package shop

func init() { OnlyOnWindows() }
