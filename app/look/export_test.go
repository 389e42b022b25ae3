package look

// Icons returns every icon.
func Icons() []Icon {
	return []Icon{
		IconHome, IconFind, IconRooms, IconBookings, IconArrivals, IconWelcome, IconNights, IconPeople,
		IconSettings, IconMessage, IconBuilding,
		IconWifi, IconDesk, IconLock, IconParking, IconKitchen, IconWasher, IconLinen, IconBath, IconBed,
		IconPin, IconPlane, IconBus, IconPhone, IconMail, IconPound,
		IconPlus, IconMinus, IconCheck, IconClose, IconWarning, IconInfo, IconError, IconOffline, IconSynced,
		IconCalendar, IconClock, IconChevronLeft, IconChevronRight, IconChevronUp, IconChevronDown,
		IconArrowRight, IconArrowLeft, IconDownload, IconUpload, IconPhoto, IconHelp, IconUndo, IconPrint,
		IconEdit, IconBin, IconCopy, IconPaste, IconFilter, IconEye, IconRefresh,
		IconReports,
	}
}
